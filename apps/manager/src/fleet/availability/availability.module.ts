import { Module } from '@nestjs/common';
import { RoleSpares } from './role-spares.js';

@Module({ providers: [RoleSpares], exports: [RoleSpares] })
export class AvailabilityModule {}
