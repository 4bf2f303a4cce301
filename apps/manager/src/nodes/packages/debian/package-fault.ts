/** Why a file is not accepted as a package. The message continues a sentence that starts with the name of the file. */
export class PackageFault extends Error {}
