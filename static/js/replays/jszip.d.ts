// JSZip's own types would add Node's to the whole project, and change the type of every timer.

declare module "jszip/dist/jszip.min.js" {
  export default class JSZip {
    file(name: string, content: string, options: { base64: boolean; createFolders: boolean }): this;
    generateAsync(options: { type: "arraybuffer" }): Promise<ArrayBuffer>;
  }
}
