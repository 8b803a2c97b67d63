// tools/vendor.mjs imports a package's stylesheet as text.
declare module "*.css" {
  const text: string;
  export default text;
}
