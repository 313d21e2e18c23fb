/** Administration of running cases: incidents, variables, modification and migration. */
package org.chancery.engine.admin;
