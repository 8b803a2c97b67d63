// esbuild gives the classes of a CSS module unique names, and bundles other stylesheets as they are.
declare module "*.module.css" {
  const classes: Record<string, string>;
  export default classes;
}

declare module "*.css";
