/** Returns an id for an event. `crypto.randomUUID` exists only with TLS. */
export const newId = () =>
  Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(16)).join('-');
