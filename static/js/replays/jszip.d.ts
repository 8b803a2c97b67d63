// JSZip's own types would add Node's to the whole project, and change the type of every timer.

declare module "jszip/dist/jszip.min.js" {
  interface Part {
    name: string;
    async(type: "string"): Promise<string>;
  }

  export default class JSZip {
    static loadAsync(data: ArrayBuffer): Promise<JSZip>;
    file(name: string): Part | null;
    file(pattern: RegExp): Part[];
    file(name: string, text: string): this;
    generateAsync(options: { type: "arraybuffer" }): Promise<ArrayBuffer>;
  }
}
