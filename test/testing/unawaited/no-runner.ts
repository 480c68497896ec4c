import { marbles } from 'millrace/testing'

void marbles(({ cold, expectObservable }) => expectObservable(cold('-a')).toBe('a'))
