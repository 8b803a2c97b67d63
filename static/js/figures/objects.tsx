// The cluster's pods, nodes and Services, connected to a figure's highlights and selection.

import type { ComponentChildren, ComponentProps, VNode } from "preact";
import { serviceColor } from "../cluster/color.ts";
import { NodeCard } from "../cluster/node-card.tsx";
import { Pod, type PodProps, podProps } from "../cluster/pod.tsx";
import { ServiceCard } from "../cluster/service-card.tsx";
import { nodeStatus } from "../cluster/status.ts";
import { type FigureView, type Named, highlightProps, objectProps } from "./parts.tsx";

export function podBlock(view: FigureView, key: string, { names, ...props }: Named<PodProps> = {}): VNode {
  const look = podProps(view.store, view.store.table("pod")[key]);
  return <Pod key={key} {...look} title={look.label} {...objectProps(view, "Pod", key, names)} {...props} />;
}

/** Draw a pod with a caption below it. */
export const podTile = (view: FigureView, key: string, caption?: ComponentChildren): VNode =>
  <div class="placed" key={key}>{podBlock(view, key)}{caption && <small>{caption}</small>}</div>;

/** Draw a pod with something inside. As an image, it would hide its content from screen readers. */
export const podCard = (view: FigureView, key: string, props: Named<PodProps>, ...children: ComponentChildren[]): VNode =>
  podBlock(view, key, { size: "card", role: view.actions ? undefined : "group", title: undefined, children, ...props });

export function nodeCard(view: FigureView, name: string, { kind = "Node", ...props }: Partial<ComponentProps<typeof NodeCard>> & { kind?: string }, ...content: ComponentChildren[]): VNode {
  const { isSelected, onSelect } = objectProps(view, kind, name, []);
  return (
    <NodeCard
      key={name} name={name} isSelected={isSelected} onSelect={onSelect} titleProps={{ "data-kind": kind }} power={view.actions?.powerButton?.(name)}
      {...nodeStatus(view.store, name)} {...highlightProps(view, [name])} {...props}
    >
      {content}
    </NodeCard>
  );
}

export function serviceCard(view: FigureView, key: string, { names, ...props }: Named<ComponentProps<typeof ServiceCard>>, ...content: ComponentChildren[]): VNode {
  const service = view.store.table("service")[key];
  return <ServiceCard key={key} name={key.split("/")[1]} color={service && serviceColor(service)} {...objectProps(view, "Service", key, names)} {...props}>{content}</ServiceCard>;
}
