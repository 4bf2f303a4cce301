import type { z } from 'zod';

type Shape = Readonly<Record<string, z.ZodType>>;
type Resettable<S extends Shape> = {
  [Name in keyof S as S[Name] extends z.ZodOptional ? Name : never]: z.ZodNullable<S[Name]>;
};

const accepts = (field: z.ZodType | undefined, value: unknown): boolean => field?.safeParse(value).success === true;

/** Returns the settings that are absent until they are set, in a form that a request can reset with null. */
export const resettable = <S extends Shape>(shape: S): Resettable<S> =>
  Object.fromEntries(
    Object.entries(shape).flatMap(([name, field]) =>
      accepts(field, undefined) ? [[name, accepts(field, null) ? field : field.nullable()]] : [],
    ),
  ) as Resettable<S>;

/** Removes the settings that a request has reset, and that are not stored as null. */
export const withoutResetSettings = (shape: Shape, settings: object): object =>
  Object.fromEntries(Object.entries(settings).filter(([name, value]) => value !== null || accepts(shape[name], null)));
