/* Keeps one user's credentials and their keys in this browser's IndexedDB, by the document's `code`. */

const STORE = 'credentials';

export function openStore(owner) {
  const run = (mode, action) =>
    new Promise((resolve, reject) => {
      const opening = indexedDB.open(`chancery-wallet-${owner}`, 1);
      opening.onupgradeneeded = () => opening.result.createObjectStore(STORE, { keyPath: 'code' });
      opening.onerror = () => reject(opening.error);
      opening.onsuccess = () => {
        const transaction = opening.result.transaction(STORE, mode);
        const request = action(transaction.objectStore(STORE));
        transaction.oncomplete = () => resolve(request.result);
        transaction.onabort = () => reject(transaction.error);
        opening.result.close();
      };
    });
  return {
    find: (code) => run('readonly', (store) => store.get(code)),
    save: (item) => run('readwrite', (store) => store.put(item)),
    remove: (code) => run('readwrite', (store) => store.delete(code)),
  };
}
