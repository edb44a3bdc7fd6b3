/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.ScheduledRun;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotationPredicates;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A method with {@link LeaderScheduled}. {@code beanType} is the class behind any proxy. */
record JobMethod(Class<?> beanType, Method method) {

  private static final String PUBLISHER = "org.reactivestreams.Publisher";
  private static final String CONTINUATION = "kotlin.coroutines.Continuation";
  private static final String LOCK = "net.javacrumbs.shedlock.spring.annotation.SchedulerLock";

  /** Sorted, so that overloaded methods get the same job names in every process. */
  static List<JobMethod> allOf(Class<?> type) {
    if (!AnnotationUtils.isCandidateClass(type, LeaderScheduled.class)) {
      return List.of();
    }
    ReflectionUtils.MethodFilter isJob =
        method -> annotationsOf(method).isPresent(LeaderScheduled.class);
    try {
      return MethodIntrospector.selectMethods(type, isJob).stream()
          .sorted(
              Comparator.comparingInt(Method::getParameterCount).thenComparing(Method::toString))
          .map(method -> new JobMethod(type, method))
          .toList();
    } catch (IllegalStateException | LinkageError missingClass) {
      // A library's bean whose methods mention an absent optional class must not stop the start.
      if (declaresJobs(type)) {
        throw new IllegalStateException(
            "The @LeaderScheduled methods of %s cannot be found, because a class that it uses is missing: %s"
                .formatted(type.getName(), NestedExceptionUtils.getMostSpecificCause(missingClass)),
            missingClass);
      }
      return List.of();
    }
  }

  /** Reads the class files, which needs none of the classes that they mention. */
  private static boolean declaresJobs(Class<?> type) {
    MetadataReaderFactory files = new SimpleMetadataReaderFactory(type.getClassLoader());
    try {
      for (Class<?> each = type;
          each != null && each != Object.class;
          each = each.getSuperclass()) {
        AnnotationMetadata metadata =
            files.getMetadataReader(each.getName()).getAnnotationMetadata();
        if (metadata.hasAnnotatedMethods(LeaderScheduled.class.getName())
            || metadata.hasAnnotatedMethods(LeaderScheduled.List.class.getName())) {
          return true;
        }
      }
      return false;
    } catch (IOException generatedClass) {
      return false;
    }
  }

  static MergedAnnotations annotationsOf(Method method) {
    return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
  }

  /** The annotations of an overriding method replace those of the method that it overrides. */
  List<LeaderScheduled> annotations() {
    return annotationsOf(method).stream(LeaderScheduled.class)
        .filter(MergedAnnotationPredicates.firstRunOf(MergedAnnotation::getAggregateIndex))
        .map(MergedAnnotation::synthesize)
        .distinct()
        .toList();
  }

  boolean hasSchedulerLock() {
    return annotationsOf(method).isPresent(LOCK);
  }

  /** Throws unless the method can be called, and has done its work when it returns. */
  void check() {
    Assert.state(
        !annotationsOf(method).isPresent(Scheduled.class),
        "it also has @Scheduled, which would run it on every replica; remove @Scheduled");
    Assert.state(
        !annotationsOf(method).isPresent(Async.class)
            && !AnnotatedElementUtils.hasAnnotation(beanType, Async.class),
        "it or its class has @Async, so a hand-over would not wait for its work; remove @Async");
    List<Class<?>> parameters = List.of(method.getParameterTypes());
    Assert.state(
        !isAsynchronous(method.getReturnType())
            && parameters.stream().noneMatch(type -> type.getName().equals(CONTINUATION)),
        "it has an asynchronous result or is a suspend function, so a hand-over would not wait for"
            + " its work; wait for the result inside the method");
    Assert.state(
        parameters.isEmpty() || parameters.equals(List.of(ScheduledRun.class)),
        "expected no parameter, or one parameter of the type ScheduledRun");
  }

  private static boolean isAsynchronous(Class<?> result) {
    if (Stream.of(Future.class, CompletionStage.class, Flow.Publisher.class)
        .anyMatch(type -> type.isAssignableFrom(result))) {
      return true;
    }
    ClassLoader loader = result.getClassLoader();
    // The registry knows the types that are no publishers, such as Single, Uni and Kotlin's Flow.
    return ClassUtils.isPresent(PUBLISHER, loader)
        && (ClassUtils.resolveClassName(PUBLISHER, loader).isAssignableFrom(result)
            || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null);
  }

  /** Throws if the bean is a proxy that would not pass the call on. */
  Method invocableOn(Object bean) {
    int modifiers = method.getModifiers();
    Assert.state(
        !AopUtils.isCglibProxy(bean)
            || !Modifier.isFinal(modifiers)
            || Modifier.isStatic(modifiers),
        "it is final, so the bean's proxy cannot intercept it; remove final");
    Method invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
    ReflectionUtils.makeAccessible(invocable);
    return invocable;
  }

  void invoke(Object bean, ScheduledRun run) throws Exception {
    Object[] arguments = method.getParameterCount() == 0 ? new Object[0] : new Object[] {run};
    try {
      invocableOn(bean).invoke(bean, arguments);
    } catch (InvocationTargetException wrapped) {
      ReflectionUtils.rethrowException(wrapped.getTargetException());
    }
  }

  String qualifiedName() {
    return ClassUtils.getQualifiedMethodName(method, beanType);
  }

  /** Runs a step of the scheduling, and adds the method's name to any failure. */
  void orRefuse(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException failure) {
      throw new IllegalStateException(
          "@LeaderScheduled method %s cannot be scheduled: %s"
              .formatted(qualifiedName(), failure.getMessage()),
          failure);
    }
  }
}
