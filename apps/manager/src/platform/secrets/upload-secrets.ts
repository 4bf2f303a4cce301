import type { ServedSite, UploadsSection } from '#libs/contracts';

type Change = (secret: string) => string;

/** Returns the section with each private key replaced by the result of `change`. */
export const inUploads = ({ hostKeys, ftps, ...rest }: UploadsSection, change: Change): UploadsSection => ({
  ...rest,
  hostKeys: hostKeys.map(({ keyPem }) => ({ keyPem: change(keyPem) })),
  ftps: ftps && { ...ftps, keyPem: change(ftps.keyPem) },
});

/** Returns the upload accounts of a site, with each password hash replaced by the result of `change`. */
export const inUploadAccounts = ({ uploadAccounts }: ServedSite, change: Change): Pick<ServedSite, 'uploadAccounts'> =>
  uploadAccounts === undefined
    ? {}
    : {
        uploadAccounts: uploadAccounts.map((one) => ({
          ...one,
          passwordHash: one.passwordHash === null ? null : change(one.passwordHash),
        })),
      };
