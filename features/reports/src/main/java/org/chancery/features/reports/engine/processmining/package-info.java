/** Process mining on the ledger: the histories of ended cases, their variants and their bottlenecks (ADR 0047). */
package org.chancery.features.reports.engine.processmining;
