/* Keeps key pairs in this browser's IndexedDB, by their `id`. */

const STORE = 'keys';

function run(mode, action) {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open('chancery-vault', 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE, { keyPath: 'id' });
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const transaction = opening.result.transaction(STORE, mode);
      const request = action(transaction.objectStore(STORE));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
      opening.result.close();
    };
  });
}

export const findKeys = (id) => run('readonly', (store) => store.get(id));
export const saveKeys = (keys) => run('readwrite', (store) => store.put(keys));
export const deleteKeys = (id) => run('readwrite', (store) => store.delete(id));
