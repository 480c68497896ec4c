import { testFamilies } from './families.ts'

testFamilies(1)
