import { testRound } from './families.ts'

testRound(1)
testRound(2)
