import { Injectable } from '@nestjs/common';
import { ConfigurationTables, type ConfigurationType } from '../model/configuration-tables.js';
import type { ConfigurationKind } from './configuration-kind.js';

/** The registry of configuration kinds. Each feature module registers its own. */
@Injectable()
export class ConfigurationKinds {
  private readonly kinds = new Map<ConfigurationType, ConfigurationKind>();

  constructor(private readonly tables: ConfigurationTables) {}

  register(kind: ConfigurationKind): void {
    this.tables.register(kind);
    this.kinds.set(kind.type, kind);
  }

  get(type: ConfigurationType): ConfigurationKind {
    const kind = this.kinds.get(type);
    if (kind === undefined) throw new Error(`No module registers ${type}`);
    return kind;
  }
}
