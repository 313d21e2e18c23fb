/** Exchanges data with other systems and other deployments. See {@code docs/reference/connectors.md}. */
package org.chancery.features.exchange;
