// Renders openapi.yaml with Swagger UI, which the build copies next to this file.
const api = new URL("../api/v1", location.href).href;

SwaggerUIBundle({
  dom_id: "#reference",
  url: new URL("../openapi.yaml", location.href).href,
  deepLinking: true,
  filter: true,
  docExpansion: "list",
  defaultModelsExpandDepth: 0,
  // The default is a validator on another host.
  validatorUrl: null,
  // The description's server URL lacks the base path, if this server has one.
  requestInterceptor: (request) => ({
    ...request,
    url: request.url.replace(`${location.origin}/api/v1`, api),
  }),
  // Shows the keywords that the description hides from client generators.
  responseInterceptor: (response) =>
    response.url.endsWith("/openapi.yaml")
      ? { ...response, text: response.text.replace(/\bx-(const|properties):/g, "$1:") }
      : response,
});
