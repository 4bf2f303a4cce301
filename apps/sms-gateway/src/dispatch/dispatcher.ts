import type { SmsSection } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Complaints } from '#libs/nest-kit';
import type { BlockedNumbers, SmsRouter } from '#libs/sms';
import { JournalUnavailable } from '../journal/journal-client.js';
import type { LinkSet } from '../links/link-set.js';
import type { Spool } from '../spool/spool.js';
import { Admission, type AdmissionOptions } from './admission.js';
import { Claims } from './claims.js';
import type { Exception, NewMessage } from '../journal/new-message.js';
import { screenMessage } from './screen-message.js';
import { WriteBack } from './write-back.js';

export interface DispatcherOptions {
  readonly journal: AdmissionOptions['journal'];
  readonly spool: AdmissionOptions['spool'] & Pick<Spool, 'optOuts'>;
  readonly findOriginal: AdmissionOptions['findOriginal'];
  readonly links: LinkSet;
  readonly now: () => { readonly section: SmsSection; readonly router: SmsRouter; readonly blocked: BlockedNumbers };
  readonly complaints: Complaints;
}

/**
 * Moves messages from clients to providers. If the link has a free window slot, a message is stored as `sending` and
 * then sent directly. All other messages are queued in the journal, where the gateway that holds their link claims
 * them.
 */
export class Dispatcher {
  private readonly admission: Admission;
  private readonly claims: Claims;
  private readonly writeBack: WriteBack;

  constructor(private readonly options: DispatcherOptions) {
    const { journal, links, now, spool, findOriginal } = options;
    const onError = (error: unknown): void => this.logError(error);
    this.writeBack = new WriteBack({
      journal,
      onError,
      screen: (message) => screenMessage(message, now().blocked, spool.optOuts),
      onFreeSlot: () => this.claims.requestClaim(),
    });
    this.claims = new Claims({ journal, links, now, writeBack: this.writeBack, onError });
    this.admission = new Admission({
      journal,
      links,
      now,
      spool,
      findOriginal,
      claims: this.claims,
      writeBack: this.writeBack,
    });
  }

  start(): void {
    this.claims.start();
  }

  /** Stops claiming messages, and waits for all work in progress. */
  async stop(): Promise<void> {
    const stages = [this.admission, this.claims, this.writeBack];
    for (const stage of stages) stage.stop();
    while (stages.some(({ isBusy }) => isBusy)) await new Promise((resolve) => setTimeout(resolve, 20));
  }

  accept(message: NewMessage, wanted: string | null = null): Promise<Exception | null> {
    return this.admission.accept(message, wanted);
  }

  spoolPending(): void {
    this.admission.spoolPending();
  }

  noteQueuedMessages(): void {
    this.claims.noteQueuedMessages();
  }

  requestRouting(): void {
    this.claims.requestRouting();
  }

  waitForWrites(): Promise<void> {
    return this.writeBack.waitForWrites();
  }

  waitForLongTexts(linkId: string): Promise<void> {
    return this.writeBack.waitForLongTexts(linkId);
  }

  private logError(error: unknown): void {
    if (!(error instanceof JournalUnavailable))
      this.options.complaints.warn(`Cannot dispatch messages: ${messageOf(error)}`);
  }
}
