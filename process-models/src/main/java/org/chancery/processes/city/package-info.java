/**
 * The city management services (ADR 0053): {@code ctt} (traffic relief, 交通疏导), {@code cte} (air pollution response,
 * 重污染应对) and {@code iot} (equipment inspection, 公共资源监管). They consist only of models; the twin executes their external
 * tasks.
 */
package org.chancery.processes.city;
