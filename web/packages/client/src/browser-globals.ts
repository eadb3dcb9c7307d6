// What this package uses of a browser, so that its types are whole for programs without a page. Where there is one, its own
// declarations are these.
declare global {
  interface IDBDatabase {}
  interface IDBFactory {}
  interface IDBObjectStore {}
  // biome-ignore lint/suspicious/noExplicitAny: as the browser declares it
  interface IDBRequest<T = any> {}
  interface IDBTransaction {}
  interface LockManager {}
  interface PushSubscriptionJSON {}
}

export {};
