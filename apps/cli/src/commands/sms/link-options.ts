import { Option, type Command } from 'commander';
import { type ControlledOptions } from '../../change.js';
import { commaList, many, wholeNumber } from '../../options.js';
import { addAnswerOptions, type AnswerOptions } from './answer-options.js';
import { addProviderOptions, type ProviderOptions } from './provider-options.js';

export interface LinkOptions extends ControlledOptions, AnswerOptions, ProviderOptions {
  readonly bindAlone?: boolean;
  readonly smpp?: string;
  readonly systemId?: string;
  readonly systemType?: string;
  readonly tls?: boolean;
  readonly binds?: number;
  readonly window?: number;
  readonly http?: string;
  readonly method?: 'GET' | 'POST';
  readonly header?: string[];
  readonly body?: string;
  readonly idPointer?: string;
  readonly receipts?: boolean;
  readonly receiptId?: string;
  readonly receiptState?: string;
  readonly delivered?: string[];
  readonly failed?: string[];
  readonly expired?: string[];
  readonly modem?: string[];
  readonly driver?: 'at' | 'gammu';
  readonly perSimDay?: number;
  readonly loopback?: boolean;
  readonly secret?: boolean;
  readonly nodes?: string[];
  readonly failover?: 'automatic' | 'manual';
  readonly perSecond?: number;
  readonly perDay?: number;
  readonly cost?: string;
  readonly country?: string;
  readonly enable?: boolean;
  readonly disable?: boolean;
}

const addLinkOptions = (command: Command): Command =>
  command
    .option('--smpp <host:port>', 'address of an SMPP provider; prompts for the password')
    .option('--system-id <name>', 'SMPP: the system id that the provider assigned')
    .option('--system-type <type>', 'SMPP: the system type, if the provider requires one')
    .option('--tls', 'SMPP: use TLS')
    .option('--no-tls', 'SMPP: stop using TLS')
    .option('--binds <count>', 'SMPP: concurrent connections across the whole cluster', wholeNumber)
    .option(
      '--window <count>',
      'maximum unacknowledged messages, which is also the most that a crash can leave in doubt',
      wholeNumber,
    )
    .option('--http <url>', 'URL of an HTTP provider, with the placeholders {to}, {from}, {text}, {id} and {secret}')
    .addOption(new Option('--method <method>', 'HTTP: request method').choices(['GET', 'POST']))
    .option('--header <line>', 'HTTP: request header, such as "Authorization: Bearer {secret}"; may be repeated', many)
    .option('--body <text>', 'HTTP: request body, with the same placeholders as the URL')
    .option('--id-pointer <pointer>', 'HTTP: location of the message id in the response, such as /messages/0/id')
    .option('--receipts', 'HTTP: accept receipts at /receipts/LINK/KEY on the gateways; prompts for the key')
    .option('--no-receipts', 'HTTP: stop accepting receipts')
    .option(
      '--receipt-id <field>',
      'receipt field with the message id: a name, or a path such as /results/*/id (default: id)',
    )
    .option('--receipt-state <field>', 'receipt field with the state (default: status)')
    .option('--delivered <words>', 'receipt states that mean delivered, comma-separated', commaList)
    .option('--failed <words>', 'receipt states that mean failed', commaList)
    .option('--expired <words>', 'receipt states that mean expired', commaList)
    .option('--modem <devices>', 'comma-separated modem devices on the node, such as /dev/ttyUSB0', commaList)
    .addOption(new Option('--driver <name>', 'modem: the built-in AT driver, or gammu-smsd').choices(['at', 'gammu']))
    .option('--per-sim-day <count>', 'modem: maximum message parts per SIM and day; 0 for no limit', wholeNumber)
    .option('--loopback', 'deliver messages back to the gateway, for testing')
    .option('--secret', 'prompt for the password, the secret, or the PIN of the modems in --modem')
    .option('--nodes <names>', 'nodes that may hold the link, comma-separated, in order of preference', commaList)
    .addOption(
      new Option('--failover <mode>', 'whether the link fails over to another node automatically').choices([
        'automatic',
        'manual',
      ]),
    )
    .option('--bind-alone', 'let a gateway bind when it reaches no other node, at the risk of two binds')
    .option('--no-bind-alone', 'never risk two binds (the default)')
    .option('--per-second <count>', 'SMS per second, counting each part of a long text; 0: no limit', wholeNumber)
    .option('--per-day <count>', 'maximum messages per day; 0 for no limit', wholeNumber)
    .option('--country <code>', 'country of national numbers in received messages, as DE; "none" uses the settings')
    .option('--cost <number>', 'cost per message, for routes that choose the cheapest link');

export const asLink = (command: Command): Command => addProviderOptions(addAnswerOptions(addLinkOptions(command)));
