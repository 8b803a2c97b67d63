// The Connect kubectl dialog. It never displays a key, so it's safe to open on a shared screen.

import { Component, h, render } from "preact";
import { announce } from "../core/announce.ts";
import { copyText, saveYaml } from "../export.js";
import { lasting } from "../storage.js";
import "../../css/connect.css";
import { language, listed, t } from "../words.js";
import { keyList } from "./key-list.js";
import { Kubeconfigs } from "./kubeconfigs.js";

const COPIED_MS = 2_000;
const CHECK_MS = 1_000;
const SHELL_KEPT = "clusterlab.shell";
const INSTALL_URL = `https://kubernetes.io/${language === "ko" ? "ko/" : ""}docs/tasks/tools/`;

const posixCommand = (file) => `export KUBECONFIG=~/Downloads/${file}`;
const SHELLS = { bash: posixCommand, zsh: posixCommand, PowerShell: (file) => `$env:KUBECONFIG = "$HOME\\Downloads\\${file}"` };

let kubeconfigs = null;

/** @param {() => import("../core/lab.ts").Lab} getLab */
export async function openDialog(getLab) {
  if (document.getElementById("connect")) return;
  kubeconfigs ??= new Kubeconfigs(getLab);
  const dialog = Object.assign(document.createElement("dialog"), { id: "connect" });
  dialog.setAttribute("aria-labelledby", "connect-title");
  // The page's keyboard shortcuts don't apply here.
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  dialog.addEventListener("pointerdown", (event) => event.target === dialog && dialog.close());
  dialog.addEventListener("close", () => {
    render(null, dialog);
    dialog.remove();
  });
  document.body.append(dialog);
  render(h(Connect, { getLab, dialog }), dialog);
  dialog.showModal();
}

function preferredShell() {
  const kept = lasting.getItem(SHELL_KEPT);
  if (Object.hasOwn(SHELLS, kept)) return kept;
  return /Windows/.test(navigator.userAgent) ? "PowerShell" : /Mac/.test(navigator.userAgent) ? "zsh" : "bash";
}

class Connect extends Component {
  state = {
    shell: preferredShell(),
    /** What the server is working on: "download", "copy", or the name of a kubeconfig to revoke. */
    pending: "",
    /** How the kubeconfig was last saved: "download" or "copy". */
    saved: "",
    /** The command that was just copied. */
    copied: "",
    error: "",
    /** The clients that have connected. They stay listed, because most kubectl commands exit right away. */
    clients: [],
  };

  componentDidMount() {
    this.refresh();
    this.checker = setInterval(() => this.checkClients(), CHECK_MS);
  }

  componentWillUnmount() {
    clearInterval(this.checker);
    clearTimeout(this.copiedTimer);
  }

  async refresh() {
    await kubeconfigs.refresh().catch((error) => this.setState({ error: error.message }));
    this.forceUpdate();
  }

  /** In a shared lab, a client may be someone else's, so it only counts once the visitor's own key has been used. */
  async checkClients() {
    const names = (this.props.getLab().store.pace?.clients ?? []).map((client) => client.name);
    if (!names.length || !kubeconfigs.current || this.isChecking) return;
    this.isChecking = true;
    if (kubeconfigs.current.used_s === null) await kubeconfigs.refresh().catch(() => {});
    this.isChecking = false;
    if (isUsed(kubeconfigs.current)) this.setState(({ clients }) => ({ clients: [...new Set([...clients, ...names])] }));
  }

  /** Run one request at a time, and then reload the list. */
  async perform(pending, action) {
    if (this.state.pending) return;
    this.setState({ pending, error: "" });
    await action().catch((error) => this.setState({ error: error.message }));
    await this.refresh();
    this.setState({ pending: "" });
  }

  save(how) {
    if (kubeconfigs.listing?.problem) return;
    this.perform(how, async () => {
      const { file, text } = await kubeconfigs.obtain();
      if (how === "download") saveYaml(file, text);
      // Safari only allows copying right after a click. The second try doesn't have to wait for the server.
      else if (!(await copyText(text, this.props.dialog))) throw new Error(t("Your browser didn’t allow copying. Try again, or download the file."));
      this.setState({ saved: how });
    });
  }

  revoke(key) {
    this.perform(key.name, async () => {
      await kubeconfigs.revoke(key.name);
      if (key.name === kubeconfigs.current?.name) this.setState({ saved: "", clients: [] });
      announce(t("Revoked {file}.", { file: key.file }));
      this.props.dialog.querySelector("summary").focus();
    });
  }

  async copyCommand(command) {
    if (!(await copyText(command, this.props.dialog))) return;
    clearTimeout(this.copiedTimer);
    this.setState({ copied: command });
    announce(t("Copied"));
    this.copiedTimer = setTimeout(() => this.setState({ copied: "" }), COPIED_MS);
  }

  chooseShell(shell) {
    lasting.setItem(SHELL_KEPT, shell);
    this.setState({ shell });
    document.getElementById(`connect-${shell}`).focus();
  }

  render({ dialog }, { pending, error }) {
    const { listing } = kubeconfigs;
    const problem = listing?.problem || error;
    return h("div", { class: "connect-body" },
      h("header", null,
        h("h2", { id: "connect-title" }, t("Connect kubectl")),
        h("button", { type: "button", class: "connect-close", "aria-label": t("Close"), onclick: () => dialog.close() }, "×")),
      h("p", null, t("Use kubectl, Helm or k9s on your own computer, and watch this cluster react."), " ",
        h("a", { href: INSTALL_URL, target: "_blank", rel: "noopener noreferrer" }, t("Install kubectl"))),
      listing?.is_view_only && h("p", { class: "connect-note" }, t("You have view-only access, so you can read the cluster but not change it.")),
      problem && h("p", { class: "connect-note connect-problem", "data-announce": true }, problem),
      h("ol", null, this.saveStep(), this.shellStep(), this.tryStep()),
      this.status(),
      keyList(listing?.keys ?? [], pending, (key) => this.revoke(key)));
  }

  saveStep() {
    const { listing, current } = kubeconfigs;
    const { pending, saved } = this.state;
    const button = (how, label, more) => h("button", { type: "button", "aria-disabled": listing?.problem ? "true" : undefined, onclick: () => this.save(how), ...more },
      pending === how ? t("Creating…") : label);
    return h("li", null,
      h("h3", null, t("Get a kubeconfig")),
      h("div", { class: "connect-save" },
        button("download", t("Download kubeconfig"), { class: "connect-button connect-primary", autofocus: true }),
        button("copy", t("Copy contents"), { class: "connect-button" }),
        h("span", { "data-announce": true }, current && { download: t("Downloaded"), copy: t("Copied. Save it as the file in step 2.") }[saved])),
      h("p", { class: "connect-aside" }, t("Treat this file like a password."),
        listing?.has_key_in_url && [" ", t("Its server address contains the key, so don’t show kubectl cluster-info or config view on a shared screen.")],
        listing?.follows && [" ", t("It follows you through lessons and classes, so you only need one.")]));
  }

  shellStep() {
    const { shell } = this.state;
    const names = Object.keys(SHELLS);
    const onkeydown = (event) => {
      const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
      if (step) this.chooseShell(names.at((names.indexOf(shell) + step) % names.length));
    };
    const file = kubeconfigs.current?.file;
    return h("li", null,
      h("div", { class: "connect-heading" },
        h("h3", null, t("Use it in your terminal")),
        h("div", { role: "tablist", "aria-label": t("Shell"), onkeydown }, names.map((name) => h("button", {
          type: "button", role: "tab", id: `connect-${name}`, "aria-controls": "connect-shell", "aria-selected": String(name === shell),
          tabindex: name === shell ? 0 : -1, onclick: () => this.chooseShell(name),
        }, name)))),
      h("div", { id: "connect-shell", role: "tabpanel", "aria-labelledby": `connect-${shell}` }, this.command(SHELLS[shell](file ?? "clusterlab-….yaml"), !file)),
      h("p", { class: "connect-aside" }, t("This only affects that terminal and leaves ~/.kube/config alone. Change the path if you saved the file elsewhere.")));
  }

  tryStep() {
    const isViewOnly = kubeconfigs.listing?.is_view_only;
    return h("li", null,
      h("h3", null, t("Try a command")),
      this.command("kubectl get pods"),
      h("p", { class: "connect-aside" }, isViewOnly ? t("If you have Helm, list the installed releases:") : t("If you have Helm, install a sample chart:")),
      this.command(isViewOnly ? "helm list --all-namespaces" : "helm create demo; helm install demo ./demo"));
  }

  command(text, isPlaceholder = false) {
    return h("div", { class: `connect-command ${isPlaceholder ? "connect-placeholder" : ""}` },
      h("code", null, text),
      h("button", { type: "button", disabled: isPlaceholder, "aria-label": this.state.copied === text ? undefined : t("Copy {command}", { command: text }), onclick: () => this.copyCommand(text) },
        this.state.copied === text ? t("Copied") : t("Copy")));
  }

  status() {
    const { current } = kubeconfigs;
    const clients = isUsed(current) ? this.state.clients : [];
    const waiting = current ? t("Waiting for a command from your terminal…") : t("Get a kubeconfig to connect your terminal.");
    return h("p", { class: `connect-status ${clients.length ? "connect-live" : ""}`, "data-announce": true },
      h("i", { "aria-hidden": true }, clients.length ? "✓" : ""),
      clients.length ? t("{clients} connected. Close this dialog to watch the cluster.", { clients: listed(clients) }) : waiting);
  }
}

const isUsed = (key) => Boolean(key) && key.used_s !== null;
