/** The HTTP API: public checkpoints and keys, and cases and receipts for authenticated clients. */
package org.chancery.console.api;
