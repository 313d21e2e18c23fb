/** The services for statistics and process mining. */
package org.chancery.features.reports.api;
