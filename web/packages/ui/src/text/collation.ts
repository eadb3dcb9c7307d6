/** Compares names in the alphabetical order of a language, and numbers by value. */
export function nameComparator(language: string): (a: string, b: string) => number {
  return new Intl.Collator(language, { numeric: true }).compare;
}
