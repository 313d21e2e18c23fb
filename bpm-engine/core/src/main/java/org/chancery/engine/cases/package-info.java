/** The case life cycle from application to decision: start, permissions, views and service task handlers. */
package org.chancery.engine.cases;
