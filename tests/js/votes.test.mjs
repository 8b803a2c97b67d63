import assert from "node:assert/strict";
import { test } from "node:test";

import { connectedVoters } from "../../static/js/core/quorum.ts";
import { withFacts } from "../../static/js/core/older-frames.ts";
import { cableLine, resizeLine, summaryOf, voteOf } from "../../static/js/views/close-ups/vote-model.ts";
import { parse } from "../../static/js/views/figures/parse.ts";
import { ballotOf, buildingsOf, changeOf } from "../../static/js/views/stage/model/votes.ts";

function storeOf(roles, { since = 0, ...tables } = {}) {
  const rows = (row) => Object.fromEntries(roles.map((role, index) => [`cp-${index + 1}`, row(role)]));
  const all = withFacts({ settings: { lab: { opened: 0 } }, machine: rows(() => ({ role: "control-plane", since })), member: rows((role) => ({ role, votes: true, vote: "cp-1" })), ...tables });
  return { table: (name) => all[name] ?? {} };
}

const event = (key, session, at) => ({ at, subject: `Session/${session}`, reason: { key, params: { command: "kubectl scale" } } });
const office = { etcd: { change: { voters: ["cp-1"], committed: true } } };

test("the buildings follow a partition, and each counts only the nodes that it reaches", () => {
  const store = storeOf(["leader", "follower", "follower", "down"], { link: { "*|cp-2": { cut: true } } });

  assert.deepEqual(buildingsOf(store), { isCut: true, sides: [["cp-1", "cp-3", "cp-4"], ["cp-2"]] });
  assert.deepEqual(buildingsOf(store).sides.map((side) => connectedVoters(store, side)), [["cp-1", "cp-3"], ["cp-2"]]);
});

test("the cable isn't cut while any link across it works", () => {
  const link = Object.fromEntries(["cp-1|cp-3", "cp-1|cp-4", "cp-2|cp-3"].map((key) => [key, { cut: true }]));

  assert.equal(buildingsOf(storeOf(["leader", "follower", "follower", "follower"], { link })).isCut, false);
});

test("a vote for a leader that's down belongs to the last election", () => {
  assert.equal(ballotOf(storeOf(["down", "follower", "follower"]), "cp-2"), "");
});

test("a single node has one building", () => {
  assert.deepEqual(buildingsOf(storeOf(["leader"])), { isCut: false, sides: [["cp-1"]] });
});

test("a node that is down or has given up on the election has no ballot", () => {
  const store = storeOf(["follower", "pre-candidate", "down"]);

  assert.deepEqual(["cp-1", "cp-2", "cp-3"].map((name) => ballotOf(store, name)), ["cp-1", "", ""]);
});

test("a command that never reached the control plane doesn't get an earlier change's votes", () => {
  const story = { 1: event("asked", 1, 5), 2: event("asked-in-vain", 2, 9) };
  const { status, voters } = changeOf(storeOf(["down"], { office, story }));

  assert.deepEqual([status, voters], ["failed", []]);
});

test("a change is shown until a node's power changes", () => {
  const story = { 1: event("asked", 1, 5) };

  assert.equal(changeOf(storeOf(["leader"], { office, story })).status, "accepted");
  assert.equal(changeOf(storeOf(["down"], { office, story, since: 6 })), null);
});

test("a failed change stays until enough nodes are back", () => {
  const after = (roles, writes) => changeOf(storeOf(roles, { office: { etcd: { writes } }, story: { 1: event("asked-in-vain", 1, 5) }, since: 6 }));

  assert.equal(after(["follower", "down", "down"], false).status, "failed");
  assert.equal(after(["leader", "follower", "down"], true), null);
});

const CUT = Object.fromEntries([1, 2].flatMap((a) => [3, 4].map((b) => [`cp-${a}|cp-${b}`, { cut: true }])));
const FOUR = ["follower", "follower", "follower", "follower"];

test("four nodes can lose one, like three", () => {
  const claim = (roles) => voteOf(storeOf(["leader", ...roles], { office: { etcd: { holder: "cp-1", writes: true } } })).claim.text;

  assert.equal(claim(FOUR.slice(2)), "A change needs 2 of 3 votes, so 1 node can fail.");
  assert.equal(claim(FOUR.slice(1)), "A change needs 3 of 4 votes, so 1 node can fail.");
});

test("an even split has no majority, whatever was saved before it", () => {
  const etcd = { writes: false, change: { voters: ["cp-1", "cp-2", "cp-3", "cp-4"], committed: true } };
  const store = storeOf(FOUR, { link: CUT, office: { etcd }, story: { 1: event("asked", 1, 5) } });
  const vote = voteOf(store);

  assert.deepEqual([vote.claim.key, vote.change, vote.tallies.map(({ voters }) => voters.length)], ["split", null, [2, 2]]);
  assert.equal(cableLine(store, vote), "partition cp-1,cp-2 cp-3,cp-4 --heal");
  assert.doesNotMatch(voteOf(store, { explains: false }).claim.text, /\d/);
});

test("a change is said in a few words, never with its JSON", () => {
  const summaries = {
    "kubectl --server=cp-1:6443 scale deployment web --replicas=3": "Run 3 web pods",
    "kubectl scale -n shop deploy/web --replicas 1": "Run 1 web pod",
    'kubectl patch deployment pay -p {"spec":{\n"replicas": 2}}': "Change pay",
    "kubectl set image deployment/cart cart=shop.local/cart:1.5": "Change cart",
    "kubectl create secret generic token --from-literal=a=b": "Create token",
    "kubectl create deployment blog --image nginx": "Create blog",
    "kubectl drain --ignore-daemonsets worker-1": "Change worker-1",
    "kubectl delete pods -l app=web": "kubectl delete",
    "kubectl apply -f shop.yaml": "kubectl apply",
  };

  assert.deepEqual(Object.keys(summaries).map(summaryOf), Object.values(summaries));
});

test("a smaller control plane gives up a node that's off first", () => {
  const store = storeOf(FOUR);
  store.table("machine")["cp-2"].power = "off";

  assert.deepEqual([3, 5].map((size) => resizeLine(store, size)), ["remove-control-plane cp-2", "add-control-plane"]);
});

test("a lesson's options about the vote draw its close-up", () => {
  assert.deepEqual(parse(["control-plane count sizes"]), [[["vote", "sizes"]]]);
  assert.deepEqual(parse(["stage control-plane members buildings votes deployments web"]), [[["vote", "buildings", "votes", "web"]]]);
  assert.deepEqual(parse(["stage workers control-plane count"]), [[["vote"], ["stage", "workers", "control-plane"]]]);
});
