/** The stack of a stored error names folders of the machine that wrote the store. They do not belong in the repository. */

const FOLDER = /(?<=file:\/\/\/)[^\s"\\]+(?=\/)/g
/** The digits of a blob in a dump of SQLite or PostgreSQL. */
const BLOB = /(?<=X'|'\\x)(?:[\dA-Fa-f]{2})+(?=')/g

/** Overwrites the folders in a dump. Each keeps its length, because a store counts the bytes of its messages. */
export function maskFolders(dump: string): string {
  return mask(dump).replace(BLOB, (digits) => {
    const text = Buffer.from(digits, 'hex').toString('latin1')
    return mask(text) === text ? digits : Buffer.from(mask(text), 'latin1').toString('hex')
  })
}

function mask(text: string): string {
  return text.replace(FOLDER, (folder) => '_'.repeat(folder.length))
}
