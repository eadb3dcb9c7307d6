// Empty declarations of the browser types that this package refers to, so that its types also
// compile without the DOM library. With the DOM library, they merge with the real declarations.
declare global {
  interface IDBDatabase {}
  interface IDBFactory {}
  interface IDBObjectStore {}
  // biome-ignore lint/suspicious/noExplicitAny: must match the DOM declaration
  interface IDBRequest<T = any> {}
  interface IDBTransaction {}
  interface LockManager {}
  interface PushSubscriptionJSON {}
}

export {};
