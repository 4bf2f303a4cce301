import { Module } from '@nestjs/common';
import { CertificatesModule } from '../../fleet/certificates/certificates.module.js';
import { SmsJournal } from './sms-journal.service.js';

/** The journal of all messages that SMS gateways take. */
@Module({ imports: [CertificatesModule], providers: [SmsJournal], exports: [SmsJournal] })
export class SmsJournalModule {}
