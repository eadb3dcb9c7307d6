apiVersion: v2
name: kodama
description: A self-hosted real-time chat server
type: application
version: 0.5.0
appVersion: 0.5.0
