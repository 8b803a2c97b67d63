// One file to load for both Why? and the rematch, because one leads to the other.

// The page has loaded these already. Borrowing only some parts would split them into more files for every lab to fetch.
import "../lab/areas.tsx";
import "../lab/session.ts";

export { resumeRematch, startRematch } from "./rematch.tsx";
export { explain } from "./why.tsx";
