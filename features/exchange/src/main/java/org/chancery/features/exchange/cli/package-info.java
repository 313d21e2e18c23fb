/** Imports connectors from OpenAPI descriptions. */
package org.chancery.features.exchange.cli;
