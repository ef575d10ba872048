const LETTERS: Readonly<Record<string, string>> = { ł: 'l', ø: 'o', ß: 'ss', æ: 'ae', '’': "'" };

/** Lower case without accents: 'Łojasiewicz' is found by 'lojasiewicz' and the other way round. */
export function plainText(text: string): string {
  return text
    .toLowerCase()
    .normalize('NFD')
    .replace(/\p{Diacritic}/gu, '')
    .replace(/[łøßæ’]/g, (letter) => LETTERS[letter]);
}
