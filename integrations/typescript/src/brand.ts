/**
 * Makes `instanceof` accept the objects of another copy of the class. A program gets two copies if one part imports the
 * client and another requires it, and an event of the other copy would otherwise be stored as a plain object.
 */
export function brand(type: { prototype: object }, name: string): void {
  const mark = Symbol.for(`hadron-client.${name}`);
  Object.defineProperty(type.prototype, mark, { value: true });
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, other: unknown) {
      // Subclasses inherit this method.
      return this === type ? mark in Object(other) : Function.prototype[Symbol.hasInstance].call(this, other);
    },
  });
}
