/**
 * Tests that compare the declared owner and lifecycle of each table with the schema and the code.
 */
package io.kodama.schema;
