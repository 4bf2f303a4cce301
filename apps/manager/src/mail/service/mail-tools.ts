import { Injectable } from '@nestjs/common';
import {
  type CommandPayload,
  type CommandType,
  type MailQueueAnswer,
  mailQueueAnswer,
  mailTraceAnswer,
} from '#libs/contracts';
import { DomainError, messageOf, ownerMessageOf } from '#libs/errors';
import { type MachineQuestion, MachineQuestions } from '../../fleet/commands/machine-questions.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { MailConditions } from '../status/mail-conditions.js';
import type { MailTraceView } from './mail-service.dto.js';

const PATIENCE_MS = 55_000;

type QuestionType = Extract<CommandType, `mail.${string}`>;
type Question<T extends QuestionType> = Pick<MachineQuestion<T>, 'type' | 'payload' | 'title'> & {
  patienceMs?: number;
};

/** Asks the nodes of the mail service about its queue and its logs. */
@Injectable()
export class MailTools {
  constructor(
    private readonly conditions: MailConditions,
    private readonly questions: MachineQuestions,
  ) {}

  async listQueue(actor: Actor): Promise<MailQueueAnswer> {
    const question = { type: 'mail.list-queue', payload: {}, title: 'List the mail queue' } as const;
    return mailQueueAnswer.parse(await this.ask(actor, await this.conditions.requireHolder(), question));
  }

  async changeQueue(actor: Actor, payload: CommandPayload<'mail.change-queue'>): Promise<void> {
    const title = `${payload.action === 'retry' ? 'Retry' : 'Discard'} ${payload.queueId ?? 'all messages'} in the mail queue`;
    await this.ask(actor, await this.conditions.requireHolder(), { type: 'mail.change-queue', payload, title });
  }

  /** Asks all nodes, because another one may have had the role when the message arrived. */
  async trace(actor: Actor, text: string): Promise<MailTraceView> {
    const nodes = (await this.conditions.read())?.nodes ?? [];
    const view: MailTraceView = { lines: [], gaps: [] };
    const question = { type: 'mail.trace', payload: { text }, title: 'Search the mail log' } as const;
    const search = async (node: ReportingNode): Promise<void> => {
      if (node.report === null) throw new Error(node.silence);
      if (node.report.mailServer === undefined) return;
      const { lines } = mailTraceAnswer.parse(await this.ask(actor, node, question));
      view.lines.push(...lines.map((line) => ({ ...line, node: node.name })));
    };
    await Promise.all(nodes.map((node) => search(node).catch((error: unknown) => view.gaps.push(messageOf(error)))));
    view.lines.sort((one, other) => one.at.localeCompare(other.at));
    return view;
  }

  /** The answer is not kept in the database, because it has mail addresses or password hashes. */
  async ask<T extends QuestionType>(actor: Actor, node: ReportingNode, question: Question<T>): Promise<unknown> {
    const terms = { kind: question.type, step: question.title, patienceMs: question.patienceMs ?? PATIENCE_MS };
    try {
      return await this.questions.queryNode(actor, {
        ...question,
        ...terms,
        machineId: node.id,
        machineName: node.name,
      });
    } catch (error) {
      throw new DomainError('conflict', messageOf(error), { cause: error, forOwner: ownerMessageOf(error) });
    }
  }
}
