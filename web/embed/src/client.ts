/** The client SDK as a single file, for pages that do not use a bundler. */
export * from "@kodama/client";
