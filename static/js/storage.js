// What this browser keeps: for a tab, also after the page was loaded again, or for good.
//
// Where cookies are blocked the mere name `sessionStorage` throws, and a storage that is full throws when
// something is put into it. What cannot be kept there is remembered here, until the page is left.

/** @returns {Pick<Storage, "getItem"|"setItem"|"removeItem">} */
function guarded(area) {
  const remembered = new Map();
  return {
    getItem(name) {
      if (remembered.has(name)) return remembered.get(name);
      try {
        return area().getItem(name);
      } catch {
        return null;
      }
    },
    removeItem(name) {
      try {
        area().removeItem(name);
        remembered.delete(name);
      } catch {
        remembered.set(name, null);
      }
    },
    setItem(name, value) {
      try {
        area().setItem(name, value);
        remembered.delete(name);
      } catch {
        remembered.set(name, value);
      }
    },
  };
}

/** Of this tab. */
export const storage = guarded(() => sessionStorage);
/** Of this browser: how somebody likes their page. */
export const lasting = guarded(() => localStorage);
