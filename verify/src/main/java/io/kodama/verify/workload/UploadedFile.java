package io.kodama.verify.workload;

/**
 * A file stored on the server.
 *
 * @param number its number in this run
 * @param id the ID assigned by the server
 */
record UploadedFile(int number, String id) {}
