import COpenAPI

/// The OpenAPI document, which is compiled into the program.
func openAPIDocument() -> String { String(cString: gd2_openapi()) }
