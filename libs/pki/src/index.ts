export { missingIssuer, readBrought, type BroughtCertificate, type BroughtTexts } from './brought.js';
export { createCa, renewCa, type CaFiles } from './ca.js';
export { createSelfSigned, issueServerCertificate, signCsr } from './certificate.js';
export { createKeyAndCsr, createServerRequest } from './csr.js';
export { certificateFacts, fingerprintOf, readIssuerAndSerial, type CertificateFacts } from './facts.js';
export { certificatesIn, isDue, lifeStage, type Life, type LifeStage } from './life.js';
export { isMachineName, managerServerName, nodeServerName } from './names.js';
export { hashDatabasePassword } from './mariadb-password.js';
export { loadX509, privateKeyFromPem, SIGNING_ALGORITHM, toPem } from './x509.js';
