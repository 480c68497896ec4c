export const numbers = (length: number): number[] => Array.from({ length }, (_, number) => number)
export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
