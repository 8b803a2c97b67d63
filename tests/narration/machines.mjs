// When the machine's and the image's close-ups are true. test_machines.py sends each screen's tables and truth.

import process from "node:process";
import { text } from "node:stream/consumers";

import * as image from "../../static/js/views/close-ups/image-model.ts";
import * as machine from "../../static/js/views/close-ups/machine-model.ts";

const MACHINE = {
  off: ({ isOn }) => !isOn,
  both: ({ isOn, vms, apps }) => isOn && vms > 0 && apps > 0,
  vms: ({ isOn, vms, apps }) => isOn && vms > 0 && apps === 0,
  empty: ({ isOn, vms, apps }) => isOn && vms + apps === 0,
  containers: ({ isOn, vms, apps }, n) => isOn && vms === 0 && apps === n,
  pods: ({ isOn, apps }, n) => isOn && apps === n,
};
const IMAGE = {
  built: ({ isInRegistry }) => !isInRegistry,
  pushed: ({ isInRegistry, holders }) => isInRegistry && holders === 0,
  pulled: ({ isInRegistry, holders }, n) => isInRegistry && holders === n,
};

const verdicts = JSON.parse(await text(process.stdin)).flatMap(({ tables, machines, subject, ...truth }) => {
  const store = { table: (name) => tables[name] ?? {} };
  const judge = (laws, { key, n }, real) => [key, laws[key](real, n)];
  const journey = tables.server ? image.dockerJourney(store, "server-a/web") : image.clusterJourney(store, subject);
  return [
    ...Object.entries(machines).map(([name, real]) => judge(MACHINE, machine.claimOf([machine.machineOf(store, name)]), real)),
    judge(IMAGE, image.claimOf(journey), truth),
  ];
});
process.stdout.write(JSON.stringify(verdicts));
